package org.acme;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes and reads the messages by reflection: they are records of a few plain types. */
final class RecordCodec {

  private RecordCodec() {}

  static void write(DataOutputStream out, Type type, @Nullable Object value)
      throws IOException, ReflectiveOperationException {
    out.writeBoolean(value != null);
    if (value == null) {
      return;
    }
    if (type instanceof ParameterizedType collection) {
      out.writeInt(((Collection<?>) value).size());
      for (Object item : (Collection<?>) value) {
        write(out, collection.getActualTypeArguments()[0], item);
      }
    } else if (value instanceof Record) {
      out.writeByte(kinds((Class<?>) type).indexOf(value.getClass()));
      for (RecordComponent component : value.getClass().getRecordComponents()) {
        write(out, component.getGenericType(), component.getAccessor().invoke(value));
      }
    } else {
      out.writeUTF(value instanceof Enum<?> constant ? constant.name() : value.toString());
    }
  }

  static @Nullable Object read(DataInputStream in, Type type)
      throws IOException, ReflectiveOperationException {
    if (!in.readBoolean()) {
      return null;
    }
    if (type instanceof ParameterizedType collection) {
      List<Object> items = new ArrayList<>();
      for (int left = in.readInt(); left > 0; left--) {
        items.add(read(in, collection.getActualTypeArguments()[0]));
      }
      return collection.getRawType() == Set.class ? Set.copyOf(items) : items;
    }
    Class<?> declared = (Class<?>) type;
    if (!declared.isRecord() && !declared.isInterface()) {
      return parse(declared, in.readUTF());
    }
    Class<?> kind = kinds(declared).get(in.readByte());
    List<Object> values = new ArrayList<>();
    for (RecordComponent component : kind.getRecordComponents()) {
      values.add(read(in, component.getGenericType()));
    }
    Class<?>[] types =
        Stream.of(kind.getRecordComponents()).map(RecordComponent::getType).toArray(Class[]::new);
    return kind.getConstructor(types).newInstance(values.toArray());
  }

  private static List<Class<?>> kinds(Class<?> type) {
    return type.isSealed() ? List.of(type.getPermittedSubclasses()) : List.of(type);
  }

  private static Object parse(Class<?> type, String text) throws ReflectiveOperationException {
    if (type.isEnum()) {
      return type.getField(text).get(null);
    }
    return switch (type.getSimpleName()) {
      case "boolean" -> Boolean.valueOf(text);
      case "int", "Integer" -> Integer.valueOf(text);
      case "long", "Long" -> Long.valueOf(text);
      default -> text;
    };
  }
}
