# For the demo profile: Debian's DHCP relay and a DHCP client, which know nothing of Leasehold.
ARG BASE=debian:bookworm-slim
FROM $BASE
# No service starts while packages are set up.
RUN printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d && chmod 755 /usr/sbin/policy-rc.d \
 && apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive apt-get install -q --yes --no-install-recommends \
        isc-dhcp-relay isc-dhcp-client udhcpc iproute2 iputils-ping \
 && rm -rf /var/lib/apt/lists/*
COPY relay client on-lease client6 on-lease6 /usr/local/bin/
CMD ["client"]
