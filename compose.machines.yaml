# Runs one machine of a site that has several. Use it together with compose.site.yaml, with the same site.yaml and
# token secret on every machine. docs/guides/operate/several-machines.md lists what else each role needs.
#
#   docker compose --file compose.site.yaml --file compose.machines.yaml up --detach --build
#
# On a machine that has only the role `proxy`, add the service name `proxy` to that command. That machine faces the
# internet, so give it no other keys and no database URLs.
#
# Set the database URLs in .env instead of site.yaml, because the proxy faces the internet and can read site.yaml. The
# databases themselves are not part of this file. They need their own failover, such as that of a managed service.
services:
  proxy:
    environment:
      # Needed only if the machine's entry in `machines` cannot be told from its network interfaces.
      SITE_MACHINE: ${SITE_MACHINE:-}
    # This allows for the highest value of proxy.connections.
    ulimits:
      nofile: 1048576

  site:
    environment:
      SITE_MACHINE: ${SITE_MACHINE:-}
      DATABASE_URL: ${DATABASE_URL:-}
      SPONSOR_DATABASE_URL: ${SPONSOR_DATABASE_URL:-}
      # Set this only on the machines that have the role `sequencer`.
      SEQUENCER_DATABASE_URL: ${SEQUENCER_DATABASE_URL:-}
    # The services reach the leading sequencer through this machine's proxy.
    depends_on: [proxy]
