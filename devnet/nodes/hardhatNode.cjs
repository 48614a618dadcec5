/* global process, require */
/* eslint-disable @typescript-eslint/no-require-imports */

// Runs the JSON-RPC server of `hardhat node` on the port given as the first argument. Using Hardhat as a library skips
// the parts of that command that a local chain does not need: the CLI, the file watcher and the list of accounts.

require("../exitWithParent.cjs");
const { network, run } = require("hardhat");
const { TASK_NODE_CREATE_SERVER } = require("hardhat/builtin-tasks/task-names");
const { rejectWebsites } = require("../rejectWebsites.cjs");

async function main() {
  const { provider } = network;
  // The provider is created on first use. The port opens afterwards, so that no client races with its creation.
  await provider.request({ method: "eth_chainId" });
  const server = await run(TASK_NODE_CREATE_SERVER, { hostname: "127.0.0.1", port: Number(process.argv[2]), provider });
  // Clients close idle connections. If the node did so too, it would sometimes close one that a request is just using.
  server._httpServer.keepAliveTimeout = 0;
  // Hardhat allows every origin, and a trial's validators spend tBNB to relay whatever happens on this chain.
  rejectWebsites(server._httpServer);
  await server.listen();
}

// Node prints an unhandled rejection and exits with code 1.
void main();
