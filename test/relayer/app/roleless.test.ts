import { expect } from "chai";
import { startRelayer, type Relayer } from "../../../relayer/app/startRelayer";
import { createLog } from "../../../runtime/log/log";
import { startCannedEndpoint } from "../../support/endpoints/cannedEndpoint";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import { twoChains } from "./twoChains";

describe("Relayer process without roles", () => {
  const start = (endpoint: string, folder: string, port = 0): Promise<Relayer> => {
    const config = twoChains(() => ({ rpcUrls: [endpoint] }), { api: { port } }, folder);
    return startRelayer(config, createLog({ operator: "one", level: "silent" }, process.stdout), undefined);
  };

  it("reports ready and its store as up without making any RPC request", async () => {
    const asked: string[] = [];
    const endpoint = await startCannedEndpoint({}, (method) => asked.push(method));
    const relayer = await start(endpoint.url, temporaryFolder("roleless-"));
    const stop = new AbortController();
    const working = Promise.all(relayer.parts.map((part) => part(stop.signal)));
    try {
      for (const name of ["relayer_store_up", "relayer_ready"]) {
        await until(`the metric ${name} is 1`, async () =>
          (await relayer.metrics.registry.getSingleMetricAsString(name)).endsWith(`${name} 1`),
        );
      }
    } finally {
      stop.abort();
      await working;
      for (const { close } of relayer.closables) await close();
      await endpoint.stop();
    }
    expect(asked).to.deep.equal([]);
  });

  it("releases its store if startup fails because the API port is in use, so that another process can start", async () => {
    const folder = temporaryFolder("roleless-");
    const endpoint = await startCannedEndpoint({});
    const error = await start(endpoint.url, folder, Number(new URL(endpoint.url).port)).catch(
      (thrown: Error) => thrown,
    );
    expect(error).to.have.property("message").that.contains("is in use. Change api.port");
    const { closables } = await start(endpoint.url, folder);
    for (const { close } of closables) await close();
    await endpoint.stop();
  });
});
