import { Wallet, keccak256, toQuantity, type TypedDataField } from "ethers";
import type { BrowserContext } from "playwright-core";
import type { LocalChains } from "../../../devnet/network";

/** Announces a wallet (EIP-6963) whose requests are answered in the test's process. */
const script = (name: string, binding: string): string => `{
  const events = (window.${binding}Events = new EventTarget());
  const provider = {
    request: async (request) => {
      const { result, error } = await window.${binding}(request);
      if (error) throw error;
      return result;
    },
    on: (event, listener) => events.addEventListener(event, listener),
    removeListener: (event, listener) => events.removeEventListener(event, listener),
  };
  const detail = { info: { name: ${JSON.stringify(name)}, rdns: "example.${binding}", uuid: "", icon: "" }, provider };
  addEventListener("eip6963:requestProvider", () => dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail })));
}`;

/** A browser extension's wallet, which starts on Ethereum and knows no other chain. */
export class InstalledWallet {
  key = Wallet.createRandom();
  isLocked = true;
  chainId = 1;
  readonly knownChains = new Set([1]);
  /** Methods for which it has opened a window. */
  readonly prompts: string[] = [];
  /** Runs while a window is open; an error that it throws is the wallet's answer. */
  onPrompt: (method: string) => unknown = () => undefined;
  /** Decides when a transaction reaches the chain; the wallet tells its hash once this has returned. */
  onSigned: (broadcast: () => Promise<unknown>) => unknown = (broadcast) => broadcast();
  private readonly binding = `wallet${this.key.address}`;

  constructor(
    private readonly context: BrowserContext,
    private readonly chains: LocalChains,
  ) {}

  async install(name: string): Promise<this> {
    await this.context.exposeFunction(this.binding, ({ method, params }: { method: string; params: unknown[] }) =>
      this.respond(method, params).then(
        (result) => ({ result }),
        ({ code }: { code: unknown }) => ({ error: { code } }),
      ),
    );
    await this.context.addInitScript(script(name, this.binding));
    return this;
  }

  async emit(event: "accountsChanged" | "chainChanged"): Promise<void> {
    for (const page of this.context.pages()) {
      await page.evaluate(`${this.binding}Events.dispatchEvent(new Event("${event}"))`);
    }
  }

  private async respond(method: string, [first, second]: readonly unknown[]): Promise<unknown> {
    if (method === "eth_chainId") return toQuantity(this.chainId);
    if (method === "eth_accounts") return this.isLocked ? [] : [this.key.address.toLowerCase()];
    this.prompts.push(method);
    await this.onPrompt(method);
    const { chainId, gas, ...request } = (first ?? {}) as Record<
      "chainId" | "gas" | "from" | "to" | "data" | "value",
      string
    >;
    switch (method) {
      case "eth_requestAccounts":
        this.isLocked = false;
        return [this.key.address.toLowerCase()];
      case "wallet_addEthereumChain":
        return void this.knownChains.add(Number(chainId));
      case "wallet_switchEthereumChain":
        if (!this.knownChains.has(Number(chainId))) throw { code: 4902 };
        this.chainId = Number(chainId);
        return this.emit("chainChanged");
      case "eth_signTypedData_v4": {
        const { domain, types, primaryType, message } = JSON.parse(second as string) as {
          domain: { chainId: number };
          types: Record<string, TypedDataField[]>;
          primaryType: string;
          message: object;
        };
        if (domain.chainId !== this.chainId || types.EIP712Domain?.length !== 4) throw { code: -32_602 };
        return this.key.signTypedData(domain, { [primaryType]: types[primaryType] ?? [] }, message);
      }
      case "eth_sendTransaction": {
        const { home, remote } = this.chains;
        const { provider } = this.chainId === home.node.chainId ? home : remote;
        const signer = this.key.connect(provider);
        const signed = await signer.signTransaction(
          await signer.populateTransaction({ ...request, chainId, gasLimit: gas }),
        );
        await this.onSigned(() => provider.broadcastTransaction(signed));
        return keccak256(signed);
      }
      default:
        throw { code: 4200 };
    }
  }
}
