import { ZeroAddress, type Provider } from "ethers";
import { NAME_LOOKUP } from "../protocol/abi/nameLookup";
import { fileDeploymentStore } from "../deploy/deploymentFile/deploymentFile";
import { ensName, meansAddress, nodeOf } from "../protocol/apps/people/names";
import { parseAccount } from "./parseValues";
import { TaskError } from "./taskError";

/** Returns the ENS form of a name that a parameter gives. */
export function parseName(key: string, value: string): string {
  const name = ensName(value);
  if (name !== undefined) return name;
  throw new TaskError(
    `--${key} ${value}: not a valid name. Each part must have 3 to 32 characters (a-z, 0-9 and single ` +
      "inner hyphens), as in ada or ada@dice.",
  );
}

/** The accounts that one task's parameters give, by address or by name. */
export class NamedAccounts {
  /** Holders by the names that were resolved. */
  private readonly holders = new Map<string, string>();

  constructor(
    private readonly provider: Provider,
    private readonly deploymentPath: string,
    private readonly say: (line: string) => void,
  ) {}

  /** Digits alone are a number in the wrong place, and a name only after `@`. */
  async resolve(key: string, value: string): Promise<string> {
    if (meansAddress(value) || /^\d*$/.test(value)) return parseAccount(key, value);
    const name = parseName(key, value);
    const holder = await this.holderOf(name);
    if (holder === undefined) {
      throw new TaskError(
        `--${key} ${value}: not an address, and names cannot be resolved on this chain. Use the address that ` +
          "name:show prints on the home chain.",
      );
    }
    if (holder === ZeroAddress)
      throw new TaskError(`--${key} ${value}: not an address, and the name is not registered. Check the spelling.`);
    this.say(`${value} resolves to ${holder}`);
    this.holders.set(name, this.holders.get(name) ?? holder);
    return holder;
  }

  /** Refuses if a name has changed hands since it was resolved. */
  async requireUnchanged(): Promise<void> {
    for (const [name, before] of this.holders) {
      const now = await this.holderOf(name);
      if (now !== before)
        throw new TaskError(
          `The name ${name} has just moved from ${before} to ${now}, so the transaction was not sent. Check the ` +
            "address before you try again.",
        );
    }
  }

  /** Undefined on a chain without names. */
  private async holderOf(name: string): Promise<string | undefined> {
    const names = (await fileDeploymentStore(this.deploymentPath).load())?.contracts.Names?.address;
    return (
      names &&
      NAME_LOOKUP.decodeReturned(
        "addr",
        await this.provider.call({ to: names, data: NAME_LOOKUP.encodeFunctionData("addr", [nodeOf(name)]) }),
      )
    );
  }
}
