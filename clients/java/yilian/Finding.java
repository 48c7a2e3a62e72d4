package yilian;

import java.util.List;

/**
 * The verdict on a file: "original", "misnamed", "foreign" or "notComparable". The versions have the
 * file, and the document is its name in the record's list of documents, or null. Unless it is in
 * the newest version, an update has replaced it.
 */
public record Finding(String verdict, List<Long> versions, String document, boolean newest) {}
