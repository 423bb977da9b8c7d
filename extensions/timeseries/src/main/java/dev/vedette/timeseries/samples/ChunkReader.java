package dev.vedette.timeseries.samples;

/** Decodes the samples of one chunk in order. Damaged bytes give arbitrary samples, but no exception. */
abstract class ChunkReader extends SampleRows {

    /** Returns an independent reader at the same position. */
    abstract ChunkReader fork();
}
