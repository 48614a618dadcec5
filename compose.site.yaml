# Runs a site behind Caddy, with Prometheus and Grafana. See docs/guides/operate/host-site.md to create these files:
#
#   .env       Sets DOMAIN and GRAFANA_PASSWORD. Generate the password with `openssl rand -hex 24`.
#   site.yaml  The configuration that `site init` wrote. Its deployment files must be in deploy/deployments.
#   keys/      The keystores and their passwords.
#   data/      The sequencer's log and the databases. A site that is started without Docker uses the same directory.
#
# The last three must belong to user 1000: mkdir -p data && sudo chown -R 1000 site.yaml keys data
#
# The first start asks for confirmation before it spends any funds. Run it interactively with this command, and stop it
# once the site is up:
#   docker compose --file compose.site.yaml run --rm site
#
# All containers share one network namespace, so they communicate over 127.0.0.1. Only ports 80 and 443 are public.
name: cos-gamenet-site

x-joined: &joined
  restart: unless-stopped
  network_mode: service:network
  depends_on:
    network: { condition: service_started, restart: true }
  logging:
    driver: json-file
    options: { max-size: 50m, max-file: "10" }

services:
  # Owns the shared network namespace. It runs nothing else, because a crash would disconnect all other containers.
  network:
    image: caddy:2.10.2
    restart: unless-stopped
    entrypoint: [sleep, infinity]
    init: true
    ports:
      - "80:80"
      - "443:443"
      - "127.0.0.1:3000:3000"
      - "127.0.0.1:9090:9090"

  caddy:
    <<: *joined
    image: caddy:2.10.2
    environment:
      DOMAIN: ${DOMAIN:?set DOMAIN in .env}
    volumes:
      - ./ops/Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy-data:/data

  site:
    <<: *joined
    build: .
    image: cos-gamenet:${RELAYER_VERSION:-1.0.0}
    entrypoint: [node, dist/bin/site.js]
    command: [run, --config, /config/site.yaml]
    init: true
    stop_grace_period: 30s
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    environment:
      HEALTH_PORT: 7481
    volumes:
      - ./site.yaml:/config/site.yaml:ro
      - ./deploy/deployments:/config/deploy/deployments:ro
      - ./keys:/config/keys:ro
      - ./data:/config/data

  prometheus:
    <<: *joined
    image: prom/prometheus:v3.5.0
    command:
      - --config.file=/etc/prometheus/site.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=90d
    volumes:
      - ./ops/prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus

  grafana:
    <<: *joined
    image: grafana/grafana:12.1.1
    environment:
      PROMETHEUS_HOST: 127.0.0.1
      GF_SECURITY_ADMIN_PASSWORD: ${GRAFANA_PASSWORD:?set GRAFANA_PASSWORD in .env}
      GF_USERS_ALLOW_SIGN_UP: "false"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/site.json
    volumes:
      - ./ops/grafana/provisioning:/etc/grafana/provisioning:ro
      - ./ops/grafana/dashboards:/etc/grafana/dashboards:ro
      - grafana-data:/var/lib/grafana

volumes:
  caddy-data:
  prometheus-data:
  grafana-data:
