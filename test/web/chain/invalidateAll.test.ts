import { setImmediate } from "node:timers/promises";
import { QueryClient, QueryObserver } from "@tanstack/query-core";
import { expect } from "chai";
import { invalidateAll } from "../../../web/src/chain/invalidateAll";

describe("Web app: invalidateAll (query cache)", () => {
  for (const [name, initialData] of Object.entries({ "first fetch": undefined, refetch: "cached" })) {
    it(`replaces the result of an in-flight ${name} with exactly one new request`, async () => {
      const client = new QueryClient();
      const responders: ((value: string) => void)[] = [];
      const queryFn = () => new Promise<string>((resolve) => responders.push(resolve));
      const observer = new QueryObserver(client, { queryKey: ["file"], queryFn, initialData: () => initialData });
      const unsubscribe = observer.subscribe(() => undefined);

      void invalidateAll(client);
      for (const [request, value] of ["before", "after"].entries()) {
        responders[request]?.(value);
        await setImmediate();
      }
      unsubscribe();
      expect([client.getQueryData(["file"]), responders.length]).to.deep.equal(["after", 2]);
    });
  }

  it("restarts only the in-flight initial fetches that match the filter", async () => {
    const client = new QueryClient();
    const requests = [] as string[];
    const subscriptions = ["rating", "file"].map((key) =>
      new QueryObserver(client, { queryKey: [key], queryFn: async () => requests.push(key) }).subscribe(
        () => undefined,
      ),
    );

    await invalidateAll(client, { queryKey: ["rating"] });
    await setImmediate();
    for (const unsubscribe of subscriptions) unsubscribe();
    expect(requests).to.deep.equal(["rating", "file", "rating"]);
  });
});
