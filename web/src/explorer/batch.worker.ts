import { replayBatch } from "../proof/replayBatch";
import { serveProof } from "./proofWorker";

serveProof(replayBatch);
