# Runs a site behind HAProxy, with Prometheus, Alertmanager and Grafana.
# See docs/guides/operate/containers.md for the commands. It needs these files:
#
#   .env       Sets GRAFANA_PASSWORD. Generate the password with `openssl rand -hex 24`.
#   site.yaml  The configuration that `site init` wrote. Its deployment files must be in deploy/deployments.
#   keys/      The keystores, their passwords and the token secret.
#   data/      The sequencer's log, the databases and the TLS certificates. A site that is started without Docker uses the
#              same directory.
#
# The last three must belong to user 1000: sudo chown -R 1000 site.yaml keys data
#
# Alertmanager needs alertmanager.yml, which is your copy of ops/alertmanager/alertmanager.example.yml.
# docs/guides/operate/monitoring.md explains how to fill it in.
#
# The first start asks for confirmation before it spends any funds. Run it interactively with this command, and stop it
# once the site is up:
#   docker compose --file compose.site.yaml run --rm --no-deps site
#
# All containers use the host's network, because a port that Docker publishes can hide the visitors' IP addresses. The
# proxy listens on ports 80 and 443, and everything else only on 127.0.0.1.
name: cos-gamenet-site

x-joined: &joined
  restart: unless-stopped
  network_mode: host
  logging:
    driver: json-file
    options: { max-size: 50m, max-file: "10" }

services:
  proxy:
    <<: *joined
    build: { context: ., target: proxy }
    image: cos-gamenet-proxy:${RELAYER_VERSION:-3.0.0}
    init: true
    stop_grace_period: 30s
    read_only: true
    tmpfs: [/tmp]
    # HAProxy gets this capability from its file, which no-new-privileges would prevent.
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    ulimits:
      nofile: 1048576
    # The proxy faces the internet, so it gets none of the keystores.
    volumes:
      - ./site.yaml:/config/site.yaml:ro
      - ./keys/token-secret:/config/keys/token-secret:ro
      - ./data/site/proxy:/config/data/site/proxy

  site:
    <<: *joined
    build: .
    image: cos-gamenet:${RELAYER_VERSION:-3.0.0}
    entrypoint: [node, dist/bin/site.js]
    command: [run, --config, /config/site.yaml]
    init: true
    # The site waits up to ten minutes for its real-time matches. The dependency keeps the proxy up in the meantime.
    stop_grace_period: 630s
    depends_on: [proxy]
    # Lets the referee of real-time matches raise its CPU priority.
    ulimits: { nice: 35 }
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
    image: prom/prometheus:v3.15.0
    command:
      - --config.file=/etc/prometheus/site.yml
      - --web.listen-address=127.0.0.1:9090
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=90d
    volumes:
      - ./ops/prometheus:/etc/prometheus:ro
      - prometheus-data:/prometheus

  alertmanager:
    <<: *joined
    image: prom/alertmanager:v0.34.2
    command:
      - --config.file=/etc/alertmanager/alertmanager.yml
      - --web.listen-address=127.0.0.1:9093
      - --storage.path=/alertmanager
      # An empty address turns clustering off. Otherwise, its port would be open to the internet.
      - --cluster.listen-address=
    volumes:
      - ./alertmanager.yml:/etc/alertmanager/alertmanager.yml:ro
      - alertmanager-data:/alertmanager

  grafana:
    <<: *joined
    image: grafana/grafana:13.2.6
    environment:
      PROMETHEUS_HOST: 127.0.0.1
      GF_SERVER_HTTP_ADDR: 127.0.0.1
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
  prometheus-data:
  alertmanager-data:
  grafana-data:
