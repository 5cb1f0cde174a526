# Used once, by the node that creates the database. Later, change `dcs` with `patronictl edit-config`.
bootstrap:
  initdb: [{encoding: UTF8}, {locale: C.UTF-8}, data-checksums]
  post_bootstrap: node create-database
  dcs:
    # A dead primary is replaced when its key in etcd expires. Patroni allows no less than 20 s.
    ttl: 20
    loop_wait: 2
    retry_timeout: 9
    # A primary that has crashed gets this long to recover, instead of five minutes.
    primary_start_timeout: 20
    check_timeline: true
    # The primary goes on without etcd, as long as it reaches both standbys.
    failsafe_mode: true
    # Every commit waits for a standby, and only that standby may become the primary.
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        max_slot_wal_keep_size: 4GB
        wal_sender_timeout: 10s
        wal_receiver_timeout: 10s
        # After a failover, commits wait until the remaining standby has reconnected.
        wal_retrieve_retry_interval: 1s
