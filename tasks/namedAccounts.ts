import { ZeroAddress, type Provider } from "ethers";
import { NAME_LOOKUP } from "../protocol/abi/nameLookup";
import { fileDeploymentStore } from "../deploy/deploymentFile/deploymentFile";
import { ensName, meansAddress, nodeOf } from "../protocol/names";
import { parseAccount } from "./parseValues";
import { TaskError } from "./taskError";
import { cleanText } from "../protocol/input/text";

/** Parses a CLI parameter as a name, and returns the name in ENS form. */
export function parseName(key: string, value: string): string {
  const name = ensName(value);
  if (name !== undefined) return name;
  throw new TaskError(
    `--${key} ${value}: not a valid name. Each part must have 3 to 32 characters (a-z, 0-9 and single ` +
      "inner hyphens), as in ada or ada@dice.",
  );
}

/** Resolves a task's account parameters, each of which can be an address or a registered name. */
export class NamedAccounts {
  /** The address that each name first resolved to. */
  private readonly holders = new Map<string, string>();

  constructor(
    private readonly provider: Provider,
    private readonly deploymentPath: string,
    private readonly say: (line: string) => void,
  ) {}

  /**
   * Resolves a parameter to an address. A value with only digits is treated as a misplaced number and rejected. To use
   * it as a name, prefix it with `@`.
   */
  async resolve(key: string, value: string): Promise<string> {
    const typed = cleanText(value);
    if (meansAddress(typed) || /^\d*$|:0x/.test(typed)) return parseAccount(key, value);
    const name = parseName(key, value);
    const holder = await this.holderOf(name);
    if (holder === undefined) {
      throw new TaskError(
        `--${key} ${value}: not an address, and names cannot be resolved on this chain. Use the address that ` +
          "name:show prints on the home chain.",
      );
    }
    if (holder === ZeroAddress) {
      throw new TaskError(`--${key} ${value}: not an address, and the name is not registered. Check the spelling.`);
    }
    this.say(`${value} resolves to ${holder}`);
    this.holders.set(name, this.holders.get(name) ?? holder);
    return holder;
  }

  /** Throws if any name now resolves to a different address than when it was first resolved. */
  async requireUnchanged(): Promise<void> {
    for (const [name, before] of this.holders) {
      const now = await this.holderOf(name);
      if (now !== before) {
        throw new TaskError(
          `The name ${name} has just moved from ${before} to ${now}, so the transaction was not sent. Check the ` +
            "address before you try again.",
        );
      }
    }
  }

  /** Looks up the address of a name. Returns undefined if this chain has no `Names` contract. */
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
