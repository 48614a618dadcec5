import * as z from "zod";
import { publicHttpUrl, sequencerSchema } from "../../relayer/config/configSchema";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import { hostSetting, portSetting, senderSetting } from "../site/sharedSettings";

const ownSequencer = sequencerSchema.omit({ directory: true, origin: true, wagers: true }).extend({
  sender: senderSetting,
  host: hostSetting,
  port: portSetting,
  proxies: trustedProxies,
  url: publicHttpUrl.optional(),
});

export const sequencerSection = z.union(
  [publicHttpUrl, ownSequencer],
  "expected an object with a sender, or the URL of another site's sequencer",
);
