"""Cases with replicated databases: Patroni, replicas of MariaDB and MySQL, and the recipe for two hosts."""
