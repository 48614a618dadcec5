import * as z from "zod";
import { hostSetting, portSetting } from "../site/sharedSettings";

export const monitorSection = z.strictObject({ host: hostSetting, port: portSetting }).prefault({});
