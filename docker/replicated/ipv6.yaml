# The configuration with compose-ipv6.yml, which mounts leasehold.yaml as ipv4.yaml.
<?include "ipv4.yaml"?>
Dhcp6:
  interfaces-config:
    interfaces: ["*"]
  config-control: {use-lease-database: true}
  preferred-lifetime: 3000
  valid-lifetime: 3600
  subnet6:
    - id: 1
      subnet: fd67:80::/64
      pools:
        - pool: fd67:80::1:0/112
      pd-pools:
        - {prefix: "fd67:80:100::", prefix-len: 40, delegated-len: 56}
