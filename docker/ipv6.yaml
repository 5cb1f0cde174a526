# What the frontends serve with docker/compose-ipv6.yml: the networks of leasehold.yaml, and one of DHCPv6.
<?include "leasehold.yaml"?>
Dhcp6:
  interfaces-config:
    interfaces: ["*"]
  config-control: {use-lease-database: true}
  # As short as those of Dhcp4, for the demo.
  preferred-lifetime: 30
  valid-lifetime: 30
  renew-timer: 4
  rebind-timer: 6
  subnet6:
    - id: 1
      subnet: fd67:68::/64
      pools:
        - pool: fd67:68::1:0/112
      pd-pools:
        - {prefix: "fd67:68:1::", prefix-len: 48, delegated-len: 56}
