import "./withoutEval";
import { replayBatch } from "./replayBatch";
import { serveProof } from "./proofWorker";

serveProof(replayBatch);
