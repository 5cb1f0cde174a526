# Adds DHCPv6, where the Docker host has IPv6:
#
#   export COMPOSE_FILE=docker-compose.yml:compose-ipv6.yml

services:
  frontend: &both-families
    volumes: ["./ipv6.yaml:/etc/leasehold/leasehold.yaml:ro", "./leasehold.yaml:/etc/leasehold/ipv4.yaml:ro"]
  db-init: *both-families

networks:
  default:
    enable_ipv6: true
    ipam:
      config:
        - subnet: ${IPV6_SUBNET:-fd67:70::/64}
