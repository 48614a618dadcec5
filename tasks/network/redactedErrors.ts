import { ProviderWrapper } from "hardhat/plugins";
import type { EIP1193Provider, RequestArguments } from "hardhat/types";
import { EndpointRedactor } from "../../runtime/chain/endpoints/endpointRedactor";
import { oneLine } from "../../sdk/printable";

/**
 * Removes the RPC URL's API key from errors, because providers repeat it in their messages and error pages. It also
 * makes the node's own message one printable line, because Hardhat prints an unexpected error as it is.
 */
export class RedactedErrorsProvider extends ProviderWrapper {
  constructor(
    provider: EIP1193Provider,
    private readonly url: string,
  ) {
    super(provider);
  }

  async request(args: RequestArguments): Promise<unknown> {
    try {
      return await this._wrappedProvider.request(args);
    } catch (error) {
      if (!(error instanceof Error)) throw error;
      const { code, data } = error as Error & { readonly code?: unknown; readonly data?: unknown };
      const redacted = new EndpointRedactor(this.url).whole(error.message);
      const message = typeof code === "number" ? oneLine(redacted) : redacted;
      if (message === error.message) throw error;
      // The error is replaced, because its stack and other fields have copies of the message.
      throw Object.assign(new Error(message), { code, data });
    }
  }
}
