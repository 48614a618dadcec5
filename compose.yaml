# Runs a validator's relayer with PostgreSQL, Prometheus, Alertmanager and Grafana.
# See docs/guides/operate/containers.md for the commands. It needs these files:
#
#   .env          Sets POSTGRES_PASSWORD and GRAFANA_PASSWORD, which are required. Use `openssl rand -hex 24`.
#   relayer.yaml  The configuration, with api.host 0.0.0.0 and api.port 7400. Its deployment files must be in
#                 deploy/deployments.
#   keys/         The keystores and their passwords, readable only by user 1000. The relayer gets a copy of this folder
#                 without the files whose names start with "owner".
#
# Alertmanager needs alertmanager.yml, which is your copy of ops/alertmanager/alertmanager.example.yml.
# docs/guides/operate/monitoring.md explains how to fill it in.
#
# Only the relayer's HTTP port is public. To read the logs, run `docker compose logs relayer`.
name: cos-gamenet

x-relayer: &relayer
  build: .
  image: cos-gamenet:${RELAYER_VERSION:-3.0.0}
  init: true
  restart: unless-stopped
  # The relayer takes up to 15 seconds to shut down gracefully.
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # TLS is off, because the database is reachable only within this machine's container network.
  environment: &environment
    DATABASE_URL: postgres://relayer:${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in .env}@postgres:5432/relayer?sslmode=disable
  depends_on:
    postgres:
      condition: service_healthy
  logging: &logging
    driver: json-file
    options: { max-size: 50m, max-file: "10" }

x-with-keys: &with-keys
  postgres:
    condition: service_healthy
  keys:
    condition: service_completed_successfully

services:
  # Refreshes the relayers' copy of the keys, and exits. The relayers face the internet, so they never see the owner's key.
  # The file `.incomplete` makes `backup` refuse a copy that lacks a key.
  keys:
    <<: *relayer
    restart: "no"
    network_mode: none
    environment: {}
    depends_on: {}
    entrypoint:
      - bash
      - -euo
      - pipefail
      - -c
      - |
        find /config/keys -mindepth 1 -delete
        tar -C /original --exclude='owner*' -cf - . | tar -C /config/keys -xf -
        if find /original -mindepth 1 -name 'owner*' | grep . > /dev/null; then touch /config/keys/.incomplete; fi
    command: []
    volumes:
      - ./keys:/original:ro
      - relayer-keys:/config/keys

  relayer:
    <<: *relayer
    depends_on: *with-keys
    volumes:
      - ./relayer.yaml:/config/relayer.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
      - relayer-keys:/config/keys:ro
      - relayer-data:/config/data
    ports:
      - "${ATTESTATION_BIND:-0.0.0.0}:7400:7400"

  # An optional second relayer with the same configuration. Only one of the two sends transactions, and the other takes
  # over within seconds if it fails. Start it with `docker compose --profile second up`.
  relayer-second:
    <<: *relayer
    profiles: [second]
    depends_on: *with-keys
    volumes:
      - ./relayer.yaml:/config/relayer.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
      - relayer-keys:/config/keys:ro
      - relayer-second-data:/config/data
    ports:
      - "${ATTESTATION_BIND:-0.0.0.0}:7401:7400"

  # An optional process without roles or keys, which serves the HTTP API for signatures and channel states from the same
  # database. Start it with `docker compose --profile api up`.
  relayer-api:
    <<: *relayer
    profiles: [api]
    volumes:
      - ./relayer-api.yaml:/config/relayer.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
    tmpfs: [/tmp, /config/data]
    ports:
      - "${ATTESTATION_BIND:-0.0.0.0}:7402:7400"

  postgres:
    image: postgres:17.11-bookworm
    restart: unless-stopped
    # PostgreSQL needs time to write a checkpoint before it shuts down.
    stop_grace_period: 60s
    shm_size: 128m
    environment:
      POSTGRES_USER: relayer
      POSTGRES_DB: relayer
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in .env}
    volumes:
      - postgres-data:/var/lib/postgresql/data
    healthcheck:
      test: ["CMD", "pg_isready", "--username=relayer", "--dbname=relayer"]
      interval: 5s
      timeout: 5s
      retries: 12
    logging: *logging

  prometheus:
    image: prom/prometheus:v3.15.0
    restart: unless-stopped
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=90d
    volumes:
      - ./ops/prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus
    ports:
      - "127.0.0.1:9090:9090"
    logging: *logging

  alertmanager:
    image: prom/alertmanager:v0.34.2
    restart: unless-stopped
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --storage.path=/alertmanager
      # An empty address turns clustering off.
      - --cluster.listen-address=
    volumes:
      - ./alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - alertmanager-data:/alertmanager
    ports:
      - "127.0.0.1:9093:9093"
    logging: *logging

  grafana:
    image: grafana/grafana:13.2.6
    restart: unless-stopped
    environment:
      PROMETHEUS_HOST: prometheus
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?set GRAFANA_PASSWORD in .env}
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_AUTH_ANONYMOUS_ENABLED: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/relayer.json
    volumes:
      - ./ops/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./ops/grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana-data:/var/lib/grafana
    ports:
      - "127.0.0.1:3000:3000"
    depends_on: [prometheus]
    logging: *logging

volumes:
  relayer-keys:
  relayer-data:
  relayer-second-data:
  postgres-data:
  prometheus-data:
  alertmanager-data:
  grafana-data:
