# The image of Leasehold: the frontend (leasehold, kea-dhcp4 and kea-dhcp6, which are links to it) and
# leasehold-admin, run by a user without rights. See docs/operate/compose.md.
# Plain Dockerfile syntax: the classic builder and BuildKit both build it. A mirror or proxy for apt, npm and
# micromamba comes in by Docker's own build arguments (--build-arg http_proxy=…), never by this file.

# Debian 12 or 13: --build-arg BASE=debian:trixie-slim
ARG BASE=debian:bookworm-slim
# Debian's GCC, CMake and Node.js are too old, so the build stage takes them from conda-forge.
ARG MICROMAMBA=mambaorg/micromamba:2.10.0

FROM $MICROMAMBA AS micromamba

FROM $BASE AS build
WORKDIR /src
COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY --from=micromamba /etc/ssl/certs/ca-certificates.crt /etc/micromamba-authorities.crt
ENV MAMBA_SSL_VERIFY=/etc/micromamba-authorities.crt
# The packages and tools first: they change seldom, and their layer is then not made again.
COPY dev ./
COPY packaging/install_tool.sh packaging/
RUN ./dev programs --setup
COPY . .
RUN ./dev programs && ./dev runtime-packages >runtime-packages && ./dev runtime-libraries runtime

FROM $BASE
COPY --from=build /src/runtime-packages /tmp/
# Only the lists of makers are unpacked from ieee-data: the package would bring tools that download newer ones.
RUN apt-get update -q \
 && DEBIAN_FRONTEND=noninteractive xargs -a /tmp/runtime-packages \
        apt-get install -q --yes --no-install-recommends libcap2-bin socat \
 && cd /tmp && apt-get download -q ieee-data \
 && dpkg-deb --fsys-tarfile ieee-data_*.deb \
        | tar -x -C / --wildcards './usr/share/ieee-data/*.csv' ./usr/share/doc/ieee-data/copyright \
 && rm -rf /var/lib/apt/lists/* /tmp/runtime-packages /tmp/ieee-data_*.deb \
 && useradd --system --uid 467 --no-create-home --shell /usr/sbin/nologin leasehold \
 && install --directory --owner=leasehold --group=leasehold --mode=0750 \
        /var/lib/leasehold /var/log/kea /run/kea /run/page /backups
# Without a mounted configuration it uses the package's, with the password beside the leases.
COPY --from=build /src/packaging/leasehold.yaml /src/packaging/page.yaml /tmp/
COPY --from=build /src/packaging/start_container.sh /usr/local/bin/start-leasehold
RUN mkdir /usr/share/leasehold \
 && sed 's|/etc/leasehold/page-password|/var/lib/leasehold/page-password|' /tmp/leasehold.yaml /tmp/page.yaml \
        >/usr/share/leasehold/leasehold.yaml \
 && rm /tmp/*.yaml && chmod 755 /usr/local/bin/start-leasehold
COPY --from=build /src/build/bin/ /usr/local/bin/
COPY --from=build /src/runtime/lib/leasehold/ /usr/local/lib/
# The loader reads these files in order, and on arm64 the one that leads to Debian's older C++ runtime would be first.
RUN echo /usr/local/lib >/etc/ld.so.conf.d/00-leasehold.conf && ldconfig
# Port 67, raw sockets and shared addresses, without root. The program gets those of the three that the container
# allows, and none with no-new-privileges.
RUN setcap cap_net_bind_service,cap_net_raw,cap_net_admin=p /usr/local/bin/leasehold
USER leasehold
EXPOSE 67/udp 547/udp 7946/udp 7946/tcp
STOPSIGNAL SIGTERM
CMD ["start-leasehold"]
