import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { remembered } from "../../account/remembered";
import { network, server } from "../../shell/networkState";
import { ask } from "../../shell/server";

const POLL_MS = 5_000;

interface Account {
  readonly index: number;
  readonly keys: readonly { readonly expiry: string }[];
}

/** Links to the tables at which this browser's player has a seat, to return to after closing the tab. */
export function OpenTables() {
  const tables = useSignal<readonly number[]>([]);
  const isReady = network.value?.state === "ready";
  const owner = remembered.value?.address.toLowerCase();
  useEffect(() => {
    tables.value = [];
    if (!isReady || owner === undefined) return;
    const poll = async (): Promise<void> => {
      const { accounts } = await ask<{ readonly accounts: readonly Account[] }>(
        server,
        `/rollup/owners/${owner}/accounts`,
      );
      // Accounts that strangers have opened for the player have no key.
      const played = accounts.filter(({ keys }) => keys.some(({ expiry }) => expiry !== "0"));
      const pages = played.map(({ index }) =>
        ask<{ readonly sessions: readonly number[] }>(server, `/rollup/accounts/${index}/sessions`),
      );
      tables.value = (await Promise.all(pages)).flatMap(({ sessions }) => sessions);
    };
    const tryPoll = (): void => void poll().catch(() => undefined);
    tryPoll();
    const timer = setInterval(tryPoll, POLL_MS);
    return () => clearInterval(timer);
  }, [isReady, owner]);
  if (tables.value.length === 0) return null;
  return (
    <p class="open-tables">
      You still sit at {tables.value.length === 1 ? "a table" : "tables"}:{" "}
      {tables.value.map((table) => (
        <a key={table} href={`/table/${table}`}>
          go on at table {table}
        </a>
      ))}
    </p>
  );
}
