# The configuration of all frontends. Replace the subnets with your own: see docs/configuration.md.
Dhcp4:
  interfaces-config:
    interfaces: ["*"]
    # Clients come through relays only.
    dhcp-socket-type: udp

  # Frontends use the node that accepts writes. The password comes from LEASEHOLD_DB_PASSWORD_FILE.
  lease-database:
    type: postgresql
    host: db1,db2,db3
    name: leasehold
    user: leasehold
    ssl-mode: verify-full
    trust-anchor: /secrets/frontend/database.pem

  config-control:
    use-lease-database: true

  valid-lifetime: 3600
  subnet4:
    - id: 1
      subnet: 10.80.0.0/16
      pools:
        - pool: 10.80.0.10 - 10.80.255.254
      option-data:
        - {name: routers, data: 10.80.0.1}

  loggers:
    - name: kea-dhcp4
      severity: INFO
      output-options:
        - output: stdout

# Takes effect in a network with IPv6.
Dhcp6:
  interfaces-config:
    interfaces: ["*"]
  config-control:
    use-lease-database: true
  preferred-lifetime: 3000
  valid-lifetime: 3600
  subnet6:
    - id: 1
      subnet: fd67:80::/64
      pools:
        - pool: fd67:80::1:0/112
      pd-pools:
        - {prefix: "fd67:80:100::", prefix-len: 40, delegated-len: 56}
