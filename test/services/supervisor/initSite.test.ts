import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { BscEndpoint } from "../../../devnet/bsc/endpoint";
import { nodeRpc } from "../../../devnet/nodes/nodes";
import { initSite } from "../../../services/supervisor/initSite";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { mineBlocks } from "../../support/endpoints/hardhatNode";
import { startInProcessNode } from "../../support/endpoints/inProcessNode";
import { listenForRpc } from "../../support/endpoints/loopback";
import { failure } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const CONTRACT = `0x${"cc".repeat(20)}`;

describe("site init command", () => {
  const servers: { stop(): Promise<unknown> }[] = [];
  after(async () => {
    for (const server of servers) await server.stop();
  });

  it("requires --domain once the contracts are deployed, and writes nothing without it", async () => {
    const node = await startInProcessNode({ chainId: 97 });
    await mineBlocks(node, 8);
    const bsc = await BscEndpoint.before(node.client);
    const endpoint = await listenForRpc(async ({ method, params }) =>
      method === "eth_getCode" ? "0x00" : nodeRpc(bsc.url, method, params),
    );
    servers.push(endpoint, bsc, node);
    const folder = temporaryFolder("init-");
    const deployment = writeDeploymentFile(97, { ValidatorRegistry: CONTRACT, Rollup: CONTRACT });
    const config = join(folder, "site.yaml");
    const options = { network: "bscTestnet", deployment, config, port: 7_480, rpc: [endpoint.url] };
    const error = await failure(initSite(options, new AbortController().signal));
    expect(`${error.context.problems}`).to.match(/^--domain:/);
    expect(readdirSync(folder)).to.deep.equal([]);
  });
});
