import { signal } from "@preact/signals";
import { server } from "../chain/networkState";
import { shortHex } from "../ui/text";
import { currentNameService, formatName } from "../chain/deployedApps";

/** Most accounts of one request to the index. */
const BATCH = 100;
/** Time in which the parts of a page ask, so that they share a request. */
const GATHER_MS = 30;
/** Age at which a name is asked for again, when it is next shown. */
const FRESH_MS = 120_000;

const known = signal<ReadonlyMap<string, string | undefined>>(new Map());
const askedAt = new Map<string, number>();
const wanted: string[] = [];

async function askWanted(): Promise<void> {
  while (wanted.length > 0) {
    const accounts = wanted.splice(0, BATCH);
    // Without an answer the addresses stay.
    const names = await currentNameService()
      ?.namesOf(server, accounts)
      .catch(() => undefined);
    const changed = accounts.filter((account) => names && names[account] !== known.peek().get(account));
    if (changed.length > 0)
      known.value = new Map([...known.peek(), ...changed.map((account) => [account, names?.[account]] as const)]);
  }
}

/**
 * Returns the name that an account shows, such as `@ada`, by the index's word. A component that calls this is rendered
 * again when the name arrives.
 */
export function knownName(address: string): string | undefined {
  const [account, now] = [address.toLowerCase(), performance.now()];
  if (currentNameService() && /^0x\w{40}$/.test(account) && now > (askedAt.get(account) ?? -Infinity) + FRESH_MS) {
    askedAt.set(account, now);
    if (wanted.push(account) === 1) setTimeout(askWanted, GATHER_MS);
  }
  const name = known.value.get(account);
  return name && formatName(name);
}

/** Returns an account's name, or else its short address. */
export const accountText = (address: string): string => knownName(address) ?? shortHex(address);

/** Notes the ENS form of an account's name as the chain has it, which the index learns later; empty for none. */
export function noteName(address: string, name: string): void {
  askedAt.set(address.toLowerCase(), performance.now());
  known.value = new Map(known.peek()).set(address.toLowerCase(), name || undefined);
}
