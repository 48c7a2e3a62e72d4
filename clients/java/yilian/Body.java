package yilian;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The base of the classes in {@link Fields}. It is a map, so each method for fields takes it. */
public abstract class Body extends AbstractMap<String, Object> {
  final Map<String, Object> fields;

  Body(Map<String, ?> fields) {
    this.fields = new TreeMap<>(fields);
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    return fields.entrySet();
  }
}
