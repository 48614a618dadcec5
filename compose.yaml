# One operator: relayer, database, Prometheus, Grafana. docs/OPERATING.md has the commands.
#
#   .env          POSTGRES_PASSWORD and GRAFANA_PASSWORD, without which nothing starts (openssl rand -hex 24)
#   relayer.yaml  the configuration, with api.host 0.0.0.0 and api.port 7400; its records are in deploy/deployments
#   keys/         keystores and their passwords, readable by user 1000 alone
#
# Only the attestation port is open to the world. Logs: docker compose logs relayer.
name: cos-gamenet

x-relayer: &relayer
  build: .
  image: cos-gamenet:${RELAYER_VERSION:-1.0.0}
  init: true
  restart: unless-stopped
  # The program drains for 15 seconds at most.
  stop_grace_period: 30s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  environment: &environment
    DATABASE_URL: postgres://relayer:${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in .env}@postgres:5432/relayer
  depends_on:
    postgres:
      condition: service_healthy
  logging: &logging
    driver: json-file
    options: { max-size: 50m, max-file: "10" }

services:
  relayer:
    <<: *relayer
    volumes:
      - ./relayer.yaml:/config/relayer.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
      - ./keys:/config/keys:ro
      - relayer-data:/config/data
    ports:
      - "${ATTESTATION_BIND:-0.0.0.0}:7400:7400"

  # A second process of the same operator, with the same configuration: one of both sends, and the other takes over within
  # seconds (docker compose --profile second up).
  relayer-second:
    <<: *relayer
    profiles: [second]
    volumes:
      - ./relayer.yaml:/config/relayer.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
      - ./keys:/config/keys:ro
      - relayer-second-data:/config/data
    ports:
      - "${ATTESTATION_BIND:-0.0.0.0}:7401:7400"

  # Serves attestations and states of channels from the same database, without roles and keys (docker compose --profile api up).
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
    image: postgres:17.6-bookworm
    restart: unless-stopped
    # It writes a checkpoint before it ends.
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
    image: prom/prometheus:v3.5.0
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

  grafana:
    image: grafana/grafana:12.1.1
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
  relayer-data:
  relayer-second-data:
  postgres-data:
  prometheus-data:
  grafana-data:
