import * as z from "zod";
import { keySchema } from "../../relayer/config/keySchema";
import { sequencerSchema } from "../../relayer/config/sequencerSchema";
import { publicHttpUrl } from "../../relayer/config/valueSchemas";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import { hostSetting, portSetting } from "../site/sharedSettings";

const ownSequencer = sequencerSchema.omit({ directory: true, origin: true, wagers: true }).extend({
  sender: keySchema.meta({
    description:
      "Key that posts batches. Its account holds the sequencer bond. Every `sender` of a site takes the same " +
      "forms.",
    example: { keystore: "keys/sequencer.json", passwordFile: "keys/sequencer.password" },
  }),
  host: hostSetting,
  port: portSetting,
  proxies: trustedProxies.describe(
    "IP addresses of other sites that use this sequencer. They are trusted to report their visitors' IP " +
      "addresses.",
  ),
  url: publicHttpUrl.optional().meta({
    description:
      "URL at which the other services reach the sequencer. On several machines, it defaults to a port of the " +
      "local reverse proxy, twelve above `web.port`, which leads to the current leader. Set it to use your own " +
      "load balancer instead.",
    example: "http://10.0.0.9:7482",
  }),
});

export const sequencerSection = z
  .union([publicHttpUrl, ownSequencer], "expected an object with a sender, or the URL of another site's sequencer")
  .describe(
    "The site's sequencer, which orders and executes layer 2 transactions, and posts them to layer 1 in batches. To " +
      "use another site's sequencer, replace the whole section with that sequencer's URL.",
  );
