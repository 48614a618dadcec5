import { describeError } from "../../errors";
import { verifyHeader, type VerifiedHeader } from "./verifyHeader";
import { type Endpoint } from "../endpoints/endpointPool";

/** Parses and verifies a header from an endpoint; a wrong hash counts as a failure of the endpoint. */
export function endpointHeader(endpoint: Endpoint, raw: unknown): VerifiedHeader {
  if (raw === null) throw new Error("the endpoint does not have this block");
  try {
    return verifyHeader(raw);
  } catch (error) {
    endpoint.failed(describeError(error));
    throw error;
  }
}
