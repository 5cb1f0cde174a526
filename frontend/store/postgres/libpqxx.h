#pragma once
// Includes libpqxx. Its version 6 includes <ciso646>, of which GCC warns.

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wcpp"
#include <pqxx/pqxx>
#pragma GCC diagnostic pop
