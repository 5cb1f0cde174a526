"""The parts of `./dev test`: running a program, counting its cases, the suites, and their schedule."""
