package yilian;

import java.util.List;

/**
 * The verdict on a file: "original", "misnamed", "foreign" or "notComparable". The versions have the
 * file, and the document is its name in the record's list of documents, or null.
 */
public record Finding(String verdict, List<Long> versions, String document) {}
