# The relayer, the services and the pages, nothing else. docs/OPERATING.md says how it is used, and how far this file was checked.
ARG NODE_IMAGE=node:24.11.1-bookworm-slim

FROM ${NODE_IMAGE} AS install
WORKDIR /relayer
COPY package.json package-lock.json .npmrc ./
# anvil is a chain for tests, and the largest package of all.
RUN npm ci --omit=dev && rm -rf node_modules/@foundry-rs node_modules/.bin/anvil

FROM ${NODE_IMAGE} AS pages
WORKDIR /relayer
COPY package.json package-lock.json .npmrc tsconfig.json LICENSE ./
RUN npm ci
COPY protocol protocol
COPY sdk sdk
COPY web web
RUN npm run build:web

FROM ${NODE_IMAGE}
ENV NODE_ENV=production HEALTH_PORT=7400
WORKDIR /relayer
COPY --from=install /relayer/node_modules node_modules
COPY package.json tsconfig.json LICENSE ./
COPY protocol protocol
COPY sdk sdk
COPY runtime runtime
COPY relayer relayer
COPY services services
COPY --from=pages /relayer/web/dist web/dist
# The configuration's relative paths begin at its folder: data, and keys beside it, are mounted there.
RUN mkdir -p /config/keys /config/data && chown -R node:node /config
USER node
VOLUME /config/data
EXPOSE 7400
STOPSIGNAL SIGTERM
# Alive, not ready: a chain that does not answer is no reason to restart.
HEALTHCHECK --interval=15s --timeout=5s --start-period=60s --retries=4 \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.HEALTH_PORT}/health`).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["node", "--import", "tsx", "relayer/cli.ts"]
CMD ["run", "--config", "/config/relayer.yaml"]
