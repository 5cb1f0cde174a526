# Patroni's settings. The script `node` fills in the container's host name and the generated passwords.
scope: leasehold
name: "@NAME@"

etcd3:
  protocol: https
  hosts: ["etcd1:2379", "etcd2:2379", "etcd3:2379"]
  cacert: /secrets/etcd/cert.pem
  cert: /secrets/etcd/cert.pem
  key: /secrets/etcd/key.pem

restapi:
  listen: 0.0.0.0:8008
  connect_address: "@NAME@:8008"
  authentication: {username: patroni, password: "@patroni@"}

postgresql:
  listen: "*:5432"
  connect_address: "@NAME@:5432"
  data_dir: /data/postgresql
  bin_dir: /usr/local/lib/postgresql-bin
  pgpass: /tmp/pgpass
  use_unix_socket: true
  use_unix_socket_repl: true
  # By default a new standby would wait minutes for the primary's next checkpoint.
  basebackup: {checkpoint: fast}
  callbacks: {on_start: node started}
  authentication:
    superuser:
      {username: postgres, password: "@postgres@", sslmode: verify-ca, sslrootcert: /secrets/database/cert.pem}
    replication:
      {username: replicator, password: "@replicator@", sslmode: verify-ca, sslrootcert: /secrets/database/cert.pem}
  parameters:
    unix_socket_directories: /tmp
    ssl: "on"
    ssl_cert_file: /secrets/database/cert.pem
    ssl_key_file: /secrets/database/key.pem
  pg_hba:
    - local all postgres peer
    - local replication replicator scram-sha-256
    - hostssl replication replicator all scram-sha-256
    - hostssl all postgres,leasehold all scram-sha-256

watchdog: {mode: "off"}
