import type { RelayerConfig } from "../../config/config";
import { describeHomeNetwork } from "../homeNetwork/homeNetwork";
import { checkSignerNetworks } from "../homeNetwork/signerNetwork";
import { RelayerError } from "../../../runtime/errors";
import { failedFinding, type Finding } from "./finding";

const CHECK = "serves only this network";
const REMEDY = "Give each network a signing key of its own.";

/** Checks that the relayer would accept its signing keys, and that no other network's configuration uses them. */
export async function signerNetworkFindings(config: RelayerConfig): Promise<readonly Finding[]> {
  try {
    return (await checkSignerNetworks(config)).map(({ setting, network, warning }) =>
      warning === undefined
        ? { subject: setting, check: CHECK, ok: true, detail: describeHomeNetwork(network) }
        : { subject: setting, check: CHECK, ok: false, detail: warning, remedy: REMEDY },
    );
  } catch (error) {
    // Another check reports a keystore that cannot be read.
    if (error instanceof RelayerError && error.code === "KEYSTORE_INVALID") return [];
    return [failedFinding("signer", CHECK, REMEDY, error)];
  }
}
