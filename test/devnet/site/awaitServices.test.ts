import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { expect } from "chai";
import { StartError } from "../../../devnet/awaitStart";
import { awaitServices } from "../../../devnet/site/awaitServices";
import type { ServiceReport } from "../../../services/supervisor/supervise";

const READY: ServiceReport = { ready: true, reasons: [], restarts: 0 };
const ended = (restarts: number): ServiceReport => ({ ready: false, reasons: ["its port is in use"], restarts });

describe("Waiting for the services of a local site", () => {
  let server: Server;
  afterEach(() => server.close().closeAllConnections());

  /** Waits for a supervisor that gives these reports about the indexer in turn, and exits after the last one. */
  async function outcomeOf(reports: ServiceReport[], names?: readonly string[]): Promise<unknown> {
    server = createServer((_, response) => {
      response.end(JSON.stringify({ services: { web: READY, indexer: reports.shift() } }));
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const supervisor = { url, directory: "site", isRunning: () => reports.length > 0 };
    return awaitServices(supervisor, () => undefined, names).catch((error: unknown) => error);
  }

  it("does not wait for a service that was not named", async () => {
    expect(await outcomeOf([ended(0)], ["web"])).to.equal(undefined);
  });

  it("waits for a service that is restarted, however often it ended before the wait", async () => {
    expect(await outcomeOf([ended(5), { ...READY, restarts: 6 }])).to.equal(undefined);
  });

  it("fails with the service's reason if it keeps ending", async () => {
    const error = await outcomeOf([ended(0), ended(3), READY]);
    expect(error).to.be.instanceOf(StartError).with.property("message").that.includes("its port is in use");
  });

  it("fails if the supervisor exits", async () => {
    expect(await outcomeOf([ended(0)])).to.be.instanceOf(StartError);
  });
});
