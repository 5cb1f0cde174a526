# A small site: two networks behind relays, leases in PostgreSQL, every frontend with this same file.
# `leasehold -t example.yaml` checks it. example.json is the same in Kea's JSON.
Dhcp4:
  interfaces-config:
    interfaces: [eth0]
    dhcp-socket-type: udp

  lease-database:
    type: postgresql
    host: db.example.com
    name: leasehold
    user: leasehold
    # The password comes from LEASEHOLD_DB_PASSWORD, or from the file that
    # LEASEHOLD_DB_PASSWORD_FILE names.

  # Frontends find each other through the database; these are the defaults.
  cluster:
    port: 7946
    heartbeat-delay: 1000
    max-response-delay: 3000
    max-ack-delay: 10000

  # Relays are given the addresses of all frontends, and one of those answers.
  relay-sends-to: all

  valid-lifetime: 4000
  min-valid-lifetime: 600
  max-valid-lifetime: 7200
  calculate-tee-times: true

  option-data:
    - {name: domain-name-servers, data: "192.0.2.2, 198.51.100.53"}
    - {name: domain-name, data: example.com}

  subnet4:
    - id: 1
      subnet: 192.0.2.0/24
      pools:
        - pool: 192.0.2.10 - 192.0.2.199
      option-data:
        - {name: routers, data: 192.0.2.1}

    - id: 2
      subnet: 198.51.100.0/24
      relay:
        ip-addresses: [203.0.113.2]
      # This relay knows one frontend only, which then answers.
      relay-sends-to: one
      valid-lifetime: 3600
      pools:
        - pool: 198.51.100.128/26
          option-data:
            - {name: domain-name, data: guests.example.com}
      option-data:
        - {name: routers, data: 198.51.100.1}

  loggers:
    - name: kea-dhcp4
      severity: INFO
      output-options:
        - output: stdout
