import * as z from "zod";
import { hostSetting, portSetting } from "../site/sharedSettings";

export const monitorSection = z
  .strictObject({ host: hostSetting, port: portSetting })
  .prefault({})
  .describe("The monitoring server, which serves /health, /ready and /metrics for all services.");
