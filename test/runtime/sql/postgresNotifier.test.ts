import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { Pool } from "pg";
import { PostgresNotifier } from "../../../runtime/sql/postgresNotifier";

describe("PostgresNotifier", () => {
  it("closes without hanging while the server has not yet responded to the connection", async () => {
    // Reads, so that it notices when a client leaves, and never answers.
    const server = createServer((client) => client.on("error", () => undefined).resume());
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const url = `postgres://relayer@127.0.0.1:${(server.address() as AddressInfo).port}/relayer`;
    const pool = new Pool({ connectionString: url });
    const notifier = new PostgresNotifier(url, pool, () => undefined);
    const connected = once(server, "connection");
    notifier.listen(() => undefined);
    await connected;
    await notifier.close();
    await pool.end();
    server.close();
  });
});
