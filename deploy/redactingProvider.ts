import { JsonRpcProvider, type JsonRpcError, type JsonRpcPayload } from "ethers";
import { EndpointRedactor } from "../runtime/chain/endpoints/endpointRedactor";

/** A provider that removes the RPC URL's API key from JSON-RPC errors, because endpoints repeat it in their messages. */
export class RedactingProvider extends JsonRpcProvider {
  override getRpcError(payload: JsonRpcPayload, response: JsonRpcError): Error {
    const redactor = new EndpointRedactor(this._getConnection().url);
    const redact = (_key: string, value: unknown): unknown =>
      typeof value === "string" ? redactor.whole(value) : value;
    return super.getRpcError(payload, JSON.parse(JSON.stringify(response), redact) as JsonRpcError);
  }
}
