# The image contains only the programs from the release archive, without sources, compilers or development packages.
# docs/guides/operate/containers.md explains how to use it.
# Dependabot updates this tag. It would not see one in a build argument.
FROM node:26.13.1-trixie-slim AS base

FROM base AS build
WORKDIR /source
RUN apt-get update && apt-get install -y --no-install-recommends g++ make python3 && rm -r /var/lib/apt/lists/*
COPY package.json package-lock.json .npmrc ./
# Only secp256k1 needs its install script. It has no prebuilt binary for ARM, so the script compiles one there, with the
# Node.js headers of this image.
RUN npm ci --ignore-scripts && npm_config_nodedir=/usr/local npm rebuild secp256k1
COPY tsconfig.json CHANGELOG.md LICENSE ./
COPY protocol protocol
COPY sdk sdk
COPY runtime runtime
COPY relayer relayer
COPY services services
COPY web web
COPY ops ops
COPY docs docs
COPY tools/build tools/build
COPY tools/release tools/release
# The commit that `--version` reports. The build context has no Git repository.
ARG SOURCE_COMMIT
RUN npm run release -- programs && mkdir /app && tar -xzf dist/release/*.tar.gz -C /app --strip-components=1 \
  && find /app/ops -mindepth 1 ! -name haproxy.cfg -delete

# The programs need no package manager, and the packages that npm bundles often have security advisories of their own.
FROM base AS runtime
RUN apt-get update && apt-get upgrade -y && rm -r /var/lib/apt/lists/* \
  && rm -rf /usr/local/lib/node_modules /usr/local/bin/npm /usr/local/bin/npx
ENV NODE_ENV=production NODE_OPTIONS=--enable-source-maps
WORKDIR /app

# A site's reverse proxy, with Debian's current builds of HAProxy and lego. compose.site.yaml uses this stage.
FROM runtime AS proxy
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates haproxy lego libcap2-bin \
  && setcap cap_net_bind_service=+ep /usr/sbin/haproxy && rm -r /var/lib/apt/lists/*
COPY --from=build /app .
USER node
ENTRYPOINT ["node", "dist/bin/site.js"]
CMD ["proxy", "--config", "/config/site.yaml"]

# The relayer and the site. This is the default stage.
FROM runtime AS programs
ENV HEALTH_PORT=7400
COPY --from=build /app .
# A follower is too slow without the native secp256k1, whose install script succeeds even if the compiler fails.
RUN node -e 'require("secp256k1/bindings.js")'
# Node.js finds a compile cache only for the user and the V8 options that filled it. Root owns the finished cache, so
# that a running program cannot change the code of a later one.
ENV NODE_COMPILE_CACHE=/app/compile-cache
RUN install -d -o node "$NODE_COMPILE_CACHE" \
  && as_node="setpriv --reuid=node --regid=node --clear-groups node" \
  && $as_node dist/bin/relayer.js --version && $as_node dist/bin/site.js --version \
  && $as_node --input-type=module -e 'for (const file of fs.globSync("dist/bin/*-*.js")) await import(`./${file}`)' \
  && chown -R root:root "$NODE_COMPILE_CACHE" && chmod -R a+rX,go-w "$NODE_COMPILE_CACHE"
# Relative paths in the configuration are resolved against its directory, so the keys and data are mounted in /config.
RUN mkdir -p /config/keys /config/data && chown -R node:node /config
USER node
VOLUME /config/data
EXPOSE 7400
STOPSIGNAL SIGTERM
# Checks /health instead of /ready, because an unreachable chain is not a reason to restart the container.
HEALTHCHECK --interval=15s --timeout=5s --start-period=60s --retries=4 \
  CMD ["node", "-e", "fetch(`http://127.0.0.1:${process.env.HEALTH_PORT}/health`).then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["node", "dist/bin/relayer.js"]
CMD ["run", "--config", "/config/relayer.yaml"]
