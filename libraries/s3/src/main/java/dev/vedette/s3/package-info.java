/** The S3 implementation of an archive's object store, on the AWS SDK. All methods block. */
@ApiStatus.Internal
@NullMarked
package dev.vedette.s3;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
